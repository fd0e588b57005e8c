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

    static KeyName of(int database, Request request) {
        CommandDoc entry = CommandDoc.ALL.get(Commands.nameOf(request));
        OptionalInt index = OptionalInt.empty();
        try {
            if (entry != null && !entry.keys().isEmpty()) {
                index = entry.keys().get(0).indexes(request).findFirst();
            }
        } catch (RespError malformed) {
            // The client gets this error from the command.
        }
        return new KeyName(scopeOf(database), index.isPresent() ? request.get(index.getAsInt()) : Bytes.EMPTY);
    }

    static KeyName of(List<Unit.Step> steps) {
        List<Unit.Step> own = ofClient(steps);
        return own.stream()
                .map(step -> of(step.database(), step.request()))
                .filter(name -> !name.key().isEmpty())
                .findFirst()
                .orElse(
                        own.isEmpty()
                                ? KeyName.NONE
                                : new KeyName(scopeOf(own.get(0).database()), Bytes.EMPTY));
    }

    /** Leaves out the steps that a front end has added. */
    static List<Unit.Step> ofClient(List<Unit.Step> steps) {
        return steps.stream()
                .filter(step -> !step.request().word(0).equals("client"))
                .toList();
    }
}
