package io.quorate.kv.resp.command;

import io.quorate.admin.wire.Role;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.wire.Command;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A command as the front end sees it. */
interface ClientCommand extends Command {

    Optional<Role> ANYBODY = Optional.empty();
    Optional<Role> KNOWN = Optional.of(Role.MONITOR);
    Optional<Role> READER = Optional.of(Role.READ);
    Optional<Role> WRITER = Optional.of(Role.WRITE);
    Optional<Role> ADMIN = Optional.of(Role.ADMIN);

    /** The role that it needs. For {@code read} and {@code write}, a grant is enough. */
    Optional<Role> role();

    /** How it accesses keys or channels in the program; null if it does not. */
    default @Nullable Access access() {
        return null;
    }

    Job start(Client client, Request request);

    /** The command's flags in COMMAND INFO. */
    default List<String> flags() {
        if (role().isEmpty()) {
            return List.of("no_auth");
        }
        return role().equals(KNOWN) || role().equals(READER) ? List.of() : List.of("admin");
    }

    /** A command that MULTI queues. */
    interface Queueable extends ClientCommand {

        /** Decides how a request runs, just before it is run. May throw a {@link RespError}. */
        Plan plan(Client client, Request request);

        @Override
        default Job start(Client client, Request request) {
            return plan(client, request).job(client, request);
        }
    }

    /** A command that controls a transaction or the connection, and so is never queued. */
    record Control(String name, int arity, Optional<Role> role, BiFunction<Client, Request, Job> action)
            implements ClientCommand {

        @Override
        public Job start(Client client, Request request) {
            return action.apply(client, request);
        }
    }

    /** A command that the program executes. {@code version} is the first version of the program that has it. */
    record Replicated(String name, int arity, Access access, int version) implements Queueable {

        @Override
        public Optional<Role> role() {
            return access == Access.WRITE ? WRITER : READER;
        }

        @Override
        public List<String> flags() {
            return List.of(access == Access.WRITE ? "write" : "readonly");
        }

        @Override
        public Plan plan(Client client, Request request) {
            // A restricted user's keys are counted one by one.
            boolean scans = name.equals("dbsize") && client.privileges().permit() != null;
            return new Plan(Optional.of(scans ? Access.SEARCH : access), version, false, UnaryOperator.identity());
        }
    }
}
