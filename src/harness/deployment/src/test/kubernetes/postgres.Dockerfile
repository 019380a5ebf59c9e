# Makes the machine's PostgreSQL behave like the public image.
FROM rowlock-test/postgres
ENV PATH=/opt/postgresql:/usr/bin
STOPSIGNAL SIGINT
ENTRYPOINT ["/opt/entrypoint"]
CMD ["postgres"]
