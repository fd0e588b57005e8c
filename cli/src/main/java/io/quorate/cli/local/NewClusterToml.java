package io.quorate.cli.local;

import io.quorate.api.HostPort;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.ConfigReader;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The text of a new cluster's {@code quorate.toml}, with comments for the operator. */
final class NewClusterToml {

    /** A member in the config; {@code otherAddresses} are those for client protocols besides gRPC. */
    record MemberText(
            int id, String address, String clientAddress, String httpAddress, Map<String, String> otherAddresses) {

        /** All addresses at which the member listens. */
        List<String> addresses() {
            return Stream.concat(Stream.of(address, clientAddress, httpAddress), otherAddresses.values().stream())
                    .toList();
        }
    }

    private final StringBuilder text = new StringBuilder();

    NewClusterToml(NewCluster cluster, List<MemberText> members, ClusterFolder folder) {
        line("# The config of all nodes of this cluster. The same file on every machine.");
        line("# Start a node:  quorate serve --config quorate.toml --node 1");
        line("# Every key, with its type and default:  quorate config keys");
        line("# Check it after a change:  quorate config check quorate.toml");
        line(ConfigReader.RELATIVE_PATHS + ", so its folder can be moved and copied.");
        line("");
        line("[cluster]");
        line("# Keeps clusters apart: nodes and data of a cluster with another name are refused.");
        key("name", cluster.name());

        line("# Written when the cluster has begun, so that it never begins again by itself without data.");
        key("founded_file", "founded");
        members.forEach(member -> member(member, cluster.zones()));
        line("");
        line("# To add nodes on this machine:  quorate cluster resize N");
        line("# For another machine, list the node here with role = \"learner\", start it, and run:");
        line("#   quorate cluster add N --address HOST:PORT --client-address HOST:PORT --voter");
        line("# This list of members is used only until the cluster has formed; from then on");
        line("# 'quorate cluster' changes them.");
        line("");
        line("[consensus]");
        line("# Once the cluster has data, change it with 'quorate cluster switch-engine'.");
        key("engine", cluster.engine());
        line("# Carries messages between nodes. A running cluster changes it by three");
        line("# rolling restarts, with the transport_change settings.");
        key("transport", cluster.transport());
        line("# Survives a power failure; \"memory\" loses the log when a node stops.");
        key("storage", "wal");
        if (cluster.tls()) {
            tls(cluster, folder);
        }
        line("");
        line("[kv]");
        line("# Keeps keys and values.");
        key("store", cluster.store());
        line("");
        line("[server]");
        line("# Each node has its own subfolder here.");
        key("data_dir", folder.relativePath(folder.data()));
        admin(cluster);
        if (cluster.insecure()) {
            line("# Clients are served beyond this machine, without encryption or a login.");
            line("insecure = true");
        }
        if (cluster.secure()) {
            secure(folder);
        }
        line("");
        line("[log]");
        line("# error, warn, info or debug.");
        key("level", "info");
        line("# \"text\" or \"json\".");
        key("format", "text");
    }

    /** A node that listens at another host has no callers that {@code local} would admit. */
    private void admin(NewCluster cluster) {
        boolean isRemote = !cluster.hosts().stream().allMatch(HostPort::isLoopback);
        line("# From where the cluster is administered: \"closed\" (nowhere), \"local\" (over");
        line("# loopback, on a node's own machine), or \"open\".");
        if (isRemote && !cluster.secure()) {
            line("# For \"local\", nodes must listen on loopback too: set bind = \"0.0.0.0\".");
        }
        key("admin", isRemote && cluster.secure() ? "open" : "local");
    }

    private void member(MemberText member, List<String> zones) {
        line("");
        line("[[cluster.members]]");
        line("id = " + member.id());
        line("# Between nodes, for clients, and for browsers and metrics.");
        key("address", member.address());
        key("client_address", member.clientAddress());
        key("http_address", member.httpAddress());
        member.otherAddresses().forEach((protocol, address) -> key(ClientProtocols.addressKey(protocol), address));
        if (!zones.isEmpty()) {
            key("zone", zones.get((member.id() - 1) % zones.size()));
        }
    }

    private void tls(NewCluster cluster, ClusterFolder folder) {
        line("");
        line("[transport." + cluster.transport() + "]");
        line("# Nodes authenticate each other by these; {node} is a node's number. A machine");
        line("# needs only the keys of its own nodes.");
        line(NodeCertificates.settings(folder.relativePath(folder.tls())));
    }

    private void secure(ClusterFolder folder) {
        line("# Clients are served only over TLS. They may present certificates of the same");
        line("# authority; nodes do, when they call each other.");
        line(NodeCertificates.settings(folder.relativePath(folder.tls())));
        key("tls_clients", "optional");
        line("# The users and their roles. Administration also needs the role admin.");
        key("users", folder.relativePath(folder.users()));
        line("");
        line("[http]");
        line("# Browsers ask for a name and a password; the password is the token.");
        line("tls = true");
    }

    private void key(String name, String value) {
        line(name + " = " + LocalClusterConfig.quoted(value));
    }

    private void line(String content) {
        text.append(content).append('\n');
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
