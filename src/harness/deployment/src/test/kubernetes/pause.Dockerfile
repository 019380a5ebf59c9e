# Holds a pod's namespaces, like Kubernetes' pause image.
FROM rowlock-test/postgres
USER 65535
ENTRYPOINT ["sleep", "infinity"]
