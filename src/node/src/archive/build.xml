<?xml version="1.0" encoding="UTF-8"?>
<!-- Packs the node that Quarkus has built. Paths start at src/node, and its pom sets the version. -->
<project default="archive">
  <target name="archive">
    <property name="name" value="rowlock-${version}"/>
    <property name="generated" location="target/archive"/>
    <delete dir="${generated}"/>
    <mkdir dir="${generated}/completion"/>

    <exec executable="${java.home}/bin/java" output="${generated}/completion/rowlock" logError="true" failonerror="true">
      <arg line="-XX:TieredStopAtLevel=1 -jar target/quarkus-app/quarkus-run.jar completion"/>
    </exec>
    <copy file="target/quarkus-run-cyclonedx.json" tofile="${generated}/sbom.cdx.json"/>
    <xslt style="src/archive/notices.xsl" in="target/quarkus-run-cyclonedx.xml" out="${generated}/THIRD-PARTY-NOTICES.txt"/>

    <delete file="target/${name}.tar.gz"/>
    <tar destfile="target/${name}.tar.gz" compression="gzip" longfile="posix">
      <tarfileset dir="src/archive" prefix="${name}" includes="bin/*" filemode="755"/>
      <tarfileset dir="src/archive" prefix="${name}" includes="config/* systemd/*"/>
      <tarfileset dir="${generated}" prefix="${name}"/>
      <tarfileset dir="../.." prefix="${name}" includes="README.md docs/** kubernetes/chart/**"/>
      <tarfileset dir="target/quarkus-app" prefix="${name}/lib"/>
    </tar>
    <checksum file="target/${name}.tar.gz" algorithm="SHA-256" fileext=".sha256" format="MD5SUM" forceoverwrite="true"/>
  </target>
</project>
