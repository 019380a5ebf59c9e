# A Rowlock node on the newest Java with long-term support. Run this in the root of the repository:
#   mvn -Dquickly -pl src/node -am package && docker build -t rowlock -f docker/Dockerfile .
ARG JAVA=eclipse-temurin:25-jre

FROM ${JAVA} AS packaged
COPY src/node/target/quarkus-app /packaged
COPY docker/image/arrange /
RUN bash /arrange /packaged /arranged

# The libraries have their own layer, which changes only with their versions.
FROM ${JAVA} AS node
# OpenShift runs the image as an arbitrary user of group 0, so that group may write to the data directory.
RUN echo 'rowlock:x:10001:' >> /etc/group \
    && echo 'rowlock:x:10001:10001::/var/lib/rowlock:/usr/sbin/nologin' >> /etc/passwd \
    && install -d -o 10001 -g 0 -m 0770 /var/lib/rowlock
COPY --from=packaged /arranged/libraries /
COPY --from=packaged /arranged/application /
WORKDIR /opt/rowlock
# Java decodes arguments, variables and file names by the locale.
ENV LC_ALL=C.UTF-8
# On these addresses, the node starts only with a login for its clients, or with ROWLOCK_SECURITY_OPEN=true.
ENV ROWLOCK_DATA_DIR=/var/lib/rowlock \
    ROWLOCK_LISTENERS_CLIENT_HOST=0.0.0.0 \
    ROWLOCK_LISTENERS_CLIENT_ADVERTISED_HOST=127.0.0.1 \
    ROWLOCK_LISTENERS_PEER_HOST=0.0.0.0
# A numeric user lets Kubernetes verify runAsNonRoot.
USER 10001:10001

# A training run creates the AOT cache, which holds the loaded and linked classes for every later start.
FROM node AS trained
COPY docker/image/train /
RUN bash /train /tmp/node.aot

FROM node
COPY --from=trained /tmp/node.aot /opt/rowlock/
COPY docker/image/container.sh docker/image/healthy docker/image/start /opt/rowlock/bin/
VOLUME /var/lib/rowlock
EXPOSE 9092 9093 8080 8443
HEALTHCHECK --interval=10s --timeout=5s --start-period=2m CMD ["/opt/rowlock/bin/healthy"]
ENTRYPOINT ["/opt/rowlock/bin/start"]
