# A Rowlock node on the newest Java with long-term support. In the root of the repository:
#   mvn -Dquickly -pl src/node -am package && docker build -t rowlock -f docker/Dockerfile .
ARG JAVA=eclipse-temurin:25-jre

FROM ${JAVA} AS packaged
COPY src/node/target/quarkus-app /packaged
COPY docker/image/arrange /
RUN bash /arrange /packaged /arranged

# The libraries first: their layer stays the same for as long as their versions do.
FROM ${JAVA} AS node
RUN echo 'rowlock:x:10001:' >> /etc/group \
    && echo 'rowlock:x:10001:10001::/var/lib/rowlock:/usr/sbin/nologin' >> /etc/passwd \
    && install -d -o 10001 -g 10001 -m 0750 /var/lib/rowlock
COPY --from=packaged /arranged/libraries /
COPY --from=packaged /arranged/application /
COPY docker/image/healthy /opt/rowlock/bin/
WORKDIR /opt/rowlock
ENV ROWLOCK_DATA_DIR=/var/lib/rowlock \
    ROWLOCK_LISTENERS_CLIENT_HOST=0.0.0.0 \
    ROWLOCK_LISTENERS_CLIENT_ADVERTISED_HOST=127.0.0.1 \
    ROWLOCK_LISTENERS_PEER_HOST=0.0.0.0
# By number, so that Kubernetes can tell that it is not root.
USER 10001:10001

# A node starts, serves and stops; what it loaded and linked is kept for every later start.
FROM node AS trained
COPY docker/image/train /
RUN bash /train /tmp/node.aot

FROM node
COPY --from=trained /tmp/node.aot /opt/rowlock/
VOLUME /var/lib/rowlock
EXPOSE 9092 9093 8080
HEALTHCHECK --interval=10s --timeout=5s --start-period=2m CMD ["/opt/rowlock/bin/healthy"]
# Java itself is the first process, and so gets SIGTERM. Its own options go into JDK_JAVA_OPTIONS.
# The cache says what to compile at once; all else has to be ten times as hot as usual, or the compilers would take half of a start.
ENTRYPOINT ["java", "-XX:AOTCache=/opt/rowlock/node.aot", "-XX:CompileThresholdScaling=10", "@/opt/rowlock/jvm.options", "io.rowlock.node.boot.Rowlock"]
