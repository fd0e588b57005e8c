package io.quorate.server.dialect;

import io.quorate.api.HostPort;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The dialect with one file for each node, which lists the members' peer addresses in
 * {@code cluster_config.initial_members}. It has no client addresses of other members; nodes learn those from each
 * other.
 */
final class InitialMembers implements Form {

    private static final String MEMBERS = "cluster_config.initial_members";
    private static final String FACTOR = "cluster_config.replication_factor";
    private static final int MEMBERS_MIN = 3;

    @Override
    public boolean matches(GivenKeys keys) {
        return keys.has(MEMBERS) || keys.has("node_config");
    }

    @Override
    public void read(GivenKeys keys, Translation into) {
        Optional<Given> own = keys.take("node_config.id");
        into.numbers(new Numbers(false, own.map(Given::text)));
        Map<String, Given> addresses = new LinkedHashMap<>();
        Set<String> places = keys.numbersIn(MEMBERS);
        for (String place : places) {
            Map<String, Given> member = new LinkedHashMap<>();
            Optional<Given> id = keys.take(MEMBERS + "." + place + ".id");
            Optional<Given> address = keys.take(MEMBERS + "." + place + ".addr");
            id.ifPresent(given -> member.put("id", given));
            address.ifPresent(given -> member.put("address", given));
            into.member(member);
            id.ifPresent(given -> addresses.put(given.text(), address.orElse(given)));
        }
        own.filter(id -> !addresses.containsKey(id.text()))
                .ifPresent(id -> into.problem("node_config.id", id, "is not among " + MEMBERS));
        if (places.size() < MEMBERS_MIN) {
            into.problem(
                    MEMBERS,
                    own.orElse(new Given("", "")),
                    "has " + places.size() + " members, and needs at least " + MEMBERS_MIN);
        }
        keys.take("node_config.client_addr").ifPresent(at -> into.set("server.listen", at));
        keys.take("node_config.internal_addr").ifPresent(at -> bind(at, own.map(id -> addresses.get(id.text())), into));
        keys.take(FACTOR).ifPresent(factor -> check(factor, places.size(), into));
        keys.takeWord("cluster_config.bootstrap")
                .filter(given -> given.text().equals("false"))
                .ifPresent(given -> into.remark(
                        "a node joins a running cluster once 'quorate cluster add'" + " has named it there"));
    }

    private static void bind(Given internal, Optional<Given> own, Translation into) {
        Optional<HostPort> bound = HostPort.findLenient(internal.text().strip());
        Optional<HostPort> named =
                own.flatMap(at -> HostPort.findLenient(at.text().strip()));
        if (bound.isEmpty()
                || (named.isPresent() && named.get().port() != bound.get().port())) {
            into.problem(
                    "node_config.internal_addr",
                    internal,
                    "must be host:port with the port of this node in " + MEMBERS);
        } else {
            into.set("transport.grpc.bind", internal.with(bound.get().host()));
        }
    }

    private static void check(Given factor, int members, Translation into) {
        if (!factor.text().matches("\\d*[13579]")) {
            into.problem(FACTOR, factor, "must be odd, not " + factor.text());
        } else if (!factor.text().equals(Integer.toString(members))) {
            into.remark("each of the " + members + " members holds all data, not " + factor.text());
        }
    }
}
