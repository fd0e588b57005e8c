package io.quorate.server.dialect;

import io.quorate.api.HostPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The config dialect of another program that lists only client addresses, in {@code deployment.replica_endpoints}. A
 * replica's number is its index in that list, and its peer port is derived from its client port.
 */
final class ReplicaEndpoints implements Form {

    private static final String ENDPOINTS = "deployment.replica_endpoints";
    private static final String NUMBER = "deployment.instance_id";

    @Override
    public boolean matches(GivenKeys keys) {
        return keys.has(ENDPOINTS) || keys.has(NUMBER);
    }

    @Override
    public void read(GivenKeys keys, Translation into) {
        into.numbers(new Numbers(true, keys.take(NUMBER).map(Given::text)));
        List<Given> places = new ArrayList<>();
        List<HostPort> endpoints = new ArrayList<>();
        for (String number : keys.numbersIn(ENDPOINTS)) {
            String key = ENDPOINTS + "." + number;
            Given given = keys.take(key).orElse(null);
            if (given == null) {
                into.problem(
                        ENDPOINTS,
                        keys.firstIn(key),
                        "must have host:port, such as localhost:50051, not a list or table");
                return;
            }
            String bare = given.text().strip().replaceFirst("^\\w+://", "").replaceFirst("/$", "");
            Optional<HostPort> endpoint = HostPort.findLenient(bare);
            if (endpoint.isEmpty()) {
                into.problem(
                        ENDPOINTS, given, "must have host:port, such as localhost:50051, not '" + given.text() + "'");
                return;
            }
            places.add(given);
            endpoints.add(endpoint.get());
        }
        List<HostPort> forPeers = new FreePorts(endpoints, List.of()).next().orElse(null);
        if (forPeers == null) {
            into.problem(ENDPOINTS, places.get(0), FreePorts.NONE);
            return;
        }
        for (int i = 0; i < endpoints.size(); i++) {
            Given place = places.get(i);
            Map<String, Given> member = new LinkedHashMap<>();
            member.put("id", place.with(Integer.toString(i)));
            member.put("address", place.with(forPeers.get(i).toString()));
            member.put("client_address", place.with(endpoints.get(i).toString()));
            into.member(member);
        }
    }
}
