package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.OptionalInt;

/** Finds the key under which the meters list a request. */
final class FirstKey {

    private FirstKey() {}

    static String scopeOf(int database) {
        return database == 0 ? "" : "db" + database;
    }

    /** The first key of a request whose command has this name; empty if it has none. */
    static Bytes of(String command, Request request) {
        CommandDoc entry = CommandDoc.ALL.get(command);
        OptionalInt index = OptionalInt.empty();
        try {
            if (entry != null && !entry.keys().isEmpty()) {
                index = entry.keys().get(0).indexes(request).findFirst();
            }
        } catch (RespError malformed) {
            // The client gets this error from the command.
        }
        return index.isPresent() ? request.get(index.getAsInt()) : Bytes.EMPTY;
    }

    private static KeyName of(Unit.Step step) {
        return new KeyName(
                scopeOf(step.database()), of(Commands.nameOf(step.request()), step.request()));
    }

    static KeyName of(List<Unit.Step> steps) {
        List<Unit.Step> own = ofClient(steps);
        return own.stream()
                .map(FirstKey::of)
                .filter(name -> !name.key().isEmpty())
                .findFirst()
                .orElse(
                        own.isEmpty()
                                ? KeyName.NONE
                                : new KeyName(scopeOf(own.get(0).database()), Bytes.EMPTY));
    }

    /** Leaves out the steps that a front end has added. */
    static List<Unit.Step> ofClient(List<Unit.Step> steps) {
        return steps.stream().filter(step -> !step.request().word(0).equals("client")).toList();
    }
}
