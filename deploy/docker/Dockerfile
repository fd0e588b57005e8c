# The image of Quorate, built from an archive for Linux. docs/server/INSTALL.md describes it.
#   cp quorate-VERSION-linux-x86_64.tar.gz deploy/docker/quorate.tar.gz
#   docker build -t quorate deploy/docker
# The archive without a runtime serves too, and then gets one from this JDK.
ARG JAVA=25
FROM eclipse-temurin:${JAVA}-jdk AS unpacked
ADD quorate.tar.gz /unpacked/
RUN mv /unpacked/quorate-* /opt/quorate && \
    { [ -d /opt/quorate/runtime ] || /opt/quorate/bin/quorate-bundle "$JAVA_HOME"; }

FROM debian:trixie-slim
RUN groupadd --gid 10001 quorate && \
    useradd --uid 10001 --gid 10001 --home-dir /var/lib/quorate --no-create-home quorate && \
    install -d -o quorate -g quorate /var/lib/quorate /var/lib/quorate-founded && \
    mkdir -p /etc/quorate && \
    ln -s /opt/quorate/bin/quorate /usr/local/bin/
COPY --from=unpacked /opt/quorate /opt/quorate
ENV PATH=$PATH:/opt/quorate/runtime/bin
# By number, so that Kubernetes can tell that the user is not root.
USER 10001:10001
# This fails if the archive is for another system or processor.
RUN quorate --version
VOLUME /var/lib/quorate
# Other nodes, gRPC clients, the HTTP pages, and clients of Redis, etcd and Thrift.
EXPOSE 7379 50051 9400 6379 2379 9090
ENTRYPOINT ["/opt/quorate/bin/quorate"]
CMD ["--help"]
