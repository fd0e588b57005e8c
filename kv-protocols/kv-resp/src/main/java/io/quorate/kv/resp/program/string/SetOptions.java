package io.quorate.kv.resp.program.string;

import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Expiry;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.Locale;
import java.util.Set;

/**
 * The options of SET and GETEX.
 *
 * @param condition {@code nx}, {@code xx} or empty
 * @param lifetime the expiry option, such as {@code ex} or {@code keepttl}; empty if there is none
 * @param amountIndex the index of that option's argument in the request; 0 if it has none
 */
record SetOptions(String condition, boolean get, String lifetime, int amountIndex) {

    private static final Set<String> OF_SET = Set.of("nx", "xx", "get", "keepttl", "ex", "px", "exat", "pxat");
    private static final Set<String> OF_GETEX = Set.of("persist", "ex", "px", "exat", "pxat");

    static SetOptions ofSet(Request request) {
        return parse(request, 3, OF_SET);
    }

    static SetOptions ofGetEx(Request request) {
        return parse(request, 2, OF_GETEX);
    }

    private static SetOptions parse(Request request, int first, Set<String> allowed) {
        String condition = "";
        boolean get = false;
        String lifetime = "";
        int amountIndex = 0;
        for (int i = first; i < request.size(); i++) {
            String option = request.word(i);
            switch (option) {
                case "nx", "xx" -> condition = only(condition, option);
                case "get" -> get = true;
                case "keepttl", "persist" -> lifetime = only(lifetime, option);
                default -> {
                    lifetime = only(lifetime, option);
                    amountIndex = ++i;
                }
            }
            if (!allowed.contains(option) || i == request.size()) {
                throw RespError.syntax();
            }
        }
        return new SetOptions(condition, get, lifetime, amountIndex);
    }

    private static String only(String earlier, String option) {
        if (!earlier.isEmpty() && !earlier.equals(option)) {
            throw RespError.syntax();
        }
        return option;
    }

    long deadline(Request request, Database db) {
        return amountIndex == 0
                ? Keyspace.NEVER
                : Expiry.valueOf(lifetime.toUpperCase(Locale.ROOT)).positiveDeadline(request, amountIndex, db);
    }
}
