package io.rowlock.deployment;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs the shell blocks of {@code docs/deploy/add-a-service.md} in a {@link LocalKubernetes}. */
final class AddServicePage {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```$");

    private final LocalKubernetes cluster;
    private final Path directory;
    private final List<String> preparation;
    private final List<String> perService;

    /** Provides what the page needs: the services' databases, and a cluster with the secrets of a {@link ProductionSetup}. */
    AddServicePage(LocalKubernetes cluster, Installation rowlock, Installation prod)
            throws IOException, GeneralSecurityException {
        this.cluster = cluster;
        this.directory = rowlock.files();
        String page = Files.readString(ProjectLayout.root().resolve("docs/deploy/add-a-service.md"));
        int services = page.indexOf("## Add each service");
        preparation = blocks(page.substring(0, services));
        perService = blocks(page.substring(services));

        Files.copy(LocalKubernetes.SCRIPTS.resolve("secured.yaml"), directory.resolve("values.yaml"));
        // Copies, because a link would lead a cleanup of this directory into the sources.
        run("cd '%s' && cp --recursive --parents kubernetes/chart src/example/{shop,warehouse}/target/rowlock.yaml '%s'"
                .formatted(ProjectLayout.root(), directory));
        run("helm install rowlock kubernetes/chart -n rowlock -f values.yaml");
        createDatabases(prod);
        rowlock.awaitRollout();
    }

    private static List<String> blocks(String markdown) {
        return BLOCK.matcher(markdown).results().map(block -> block.group(1)).toList();
    }

    private static void createDatabases(Installation prod) throws IOException, GeneralSecurityException {
        TestCertificate server = TestCertificate.authority("CN=databases").issue("CN=db");
        prod.createSecret("db-tls", Map.of("tls.crt", server.certificatePem(), "tls.key", server.keyPem()));
        prod.kubectl("wait", "--for=create", "serviceaccount/default", "--timeout=8m");
        prod.kubectl("apply", "--filename=" + LocalKubernetes.SCRIPTS.resolve("service-databases.yaml"));
        prod.kubectl("wait", "--for=condition=Ready", "pod/db", "--timeout=8m");
        for (String service : List.of("shop", "warehouse")) {
            prod.kubectl(
                    "exec",
                    "db",
                    "--",
                    "psql",
                    "--username=admin",
                    "--command=CREATE ROLE %1$s LOGIN PASSWORD '%1$s-secret'".formatted(service),
                    "--command=CREATE DATABASE %1$s OWNER %1$s".formatted(service));
        }
    }

    void prepareNamespace() {
        preparation.forEach(this::run);
    }

    /** The commands for each service. The block before them only sets variables. */
    List<String> steps() {
        return perService.subList(1, perService.size());
    }

    void add(String service) {
        String variables = perService.get(0).replace("warehouse", service);
        steps().forEach(step -> run(variables + step));
    }

    /** Starts a pod like the pipeline's, with a new service account. Both get this name. */
    void startPod(String name) {
        run(preparation.get(preparation.size() - 1).replace("pipeline", name));
    }

    /** Runs the command line in a pod, with the login of its service account. The command may fail. */
    CommandResult rowlock(String pod, String arguments) {
        return attempt("kubectl -n prod exec -i " + pod + " -- env PGPASSWORD=shop-secret /opt/rowlock/bin/start "
                + arguments);
    }

    private void run(String script) {
        System.out.println(attempt(script).expectSuccess().out());
    }

    private CommandResult attempt(String script) {
        return cluster.attempt(List.of("bash", "-euc", "cd \"$0\"\n" + script, directory.toString()));
    }
}
