# A service of the example. The build context is its directory target/quarkus-app.
FROM rowlock-test/java
COPY . /deployments
USER 185
ENTRYPOINT ["java", "-XX:TieredStopAtLevel=1", "-Xmx256m", "-jar", "/deployments/quarkus-run.jar"]
