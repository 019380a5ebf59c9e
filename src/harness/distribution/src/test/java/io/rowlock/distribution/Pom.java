package io.rowlock.distribution;

import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** A POM as written in its file, without inheritance. */
record Pom(Element project) {

    static Pom read(Path file) {
        try {
            return new Pom(DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement());
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new IllegalStateException("cannot read " + file, e);
        }
    }

    /** Reads the POM in a directory of the checkout. */
    static Pom ofModule(String directory) {
        return read(ProjectLayout.root().resolve(directory).resolve("pom.xml"));
    }

    String artifactId() {
        return values("artifactId").get(0);
    }

    List<String> managedArtifacts() {
        return values("dependencyManagement/dependencies/dependency/artifactId");
    }

    /** Returns the text of each element that an XPath selects, relative to {@code project}. */
    List<String> values(String path) {
        try {
            NodeList nodes =
                    (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, project, XPathConstants.NODESET);
            return IntStream.range(0, nodes.getLength())
                    .mapToObj(i -> nodes.item(i).getTextContent().strip())
                    .toList();
        } catch (XPathExpressionException e) {
            throw new IllegalArgumentException("invalid XPath " + path, e);
        }
    }
}
