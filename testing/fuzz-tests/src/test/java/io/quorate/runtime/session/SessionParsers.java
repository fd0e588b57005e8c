package io.quorate.runtime.session;

import static io.quorate.fuzz.Samples.KEY;
import static io.quorate.fuzz.Samples.VALUE;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.runtime.support.Fields;
import io.quorate.runtime.support.StateWithCommands;
import io.quorate.support.observe.TraceHeaders;
import io.quorate.support.session.SessionTable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The commands, outcomes and stored rows of {@code Replica.submit}. */
public final class SessionParsers {

    private static final ContextCommand.Stamp STAMP = new ContextCommand.Stamp(5, 6);

    private SessionParsers() {}

    public static Parser commands() {
        return Parser.<SessionCommand>ofCodec(
                body -> SessionCommand.decode(marked(body)),
                command -> unmarked(command.encode()),
                List.of(
                        new SessionCommand.Blank(),
                        new SessionCommand.Open(5, 1000),
                        new SessionCommand.OpenForCaller(5, 1000, Long.MIN_VALUE),
                        new SessionCommand.CloseForCaller(Long.MIN_VALUE),
                        new SessionCommand.Call(5, 1, 2, 1, null, VALUE, false),
                        new SessionCommand.Call(5, 1, 3, 1, new SessionCommand.Key(1000, 9, KEY), VALUE, true)));
    }

    public static Parser contextCommands() {
        return Parser.<ContextCommand>ofCodec(
                body -> ContextCommand.decode(
                        Parser.required(Optional.of(marked(body)).filter(ContextCommand::isOne))),
                command -> unmarked(command.encode()),
                List.of(
                        new ContextCommand.Announce(5, new TreeMap<>(Map.of(Samples.SELF, 2))),
                        new ContextCommand.Fire(STAMP, 3),
                        new ContextCommand.Upgrade(STAMP, Bytes.utf8("rules 1\nUTC")),
                        new ContextCommand.Stamped(STAMP, VALUE),
                        new ContextCommand.Requiring(2, VALUE)));
    }

    private static Bytes marked(Bytes body) {
        return SessionCommand.MARK.concat(body);
    }

    private static Bytes unmarked(Bytes command) {
        return command.slice(SessionCommand.MARK.size(), command.size());
    }

    /** What follows a peer's clock. One that is too short is dropped with the reading. */
    public static Parser announcements() {
        Announcements own = new Announcements(Samples.SELF, 2, () -> 3, () -> 0);
        own.setClientAddress(() -> "host1:7300");
        return Parser.of(() -> List.of(Fields.write(own::writeOwn)), input -> {
            Announcements heard = new Announcements(NodeId.of(9), 0, () -> 0, () -> 0);
            if (input.size() >= Announcements.BYTES_MIN) {
                heard.read(Samples.SELF, input.asByteBuffer());
            }
            return heard.clientAddressOf(Samples.SELF);
        });
    }

    public static Parser traceHeaders() {
        return Parser.ofCodec(
                TraceHeaders::decode,
                TraceHeaders::encode,
                List.of(
                        TraceHeaders.NONE,
                        new TraceHeaders(
                                "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", "a=b", "request=7")));
    }

    public static Parser outcomes() {
        return Parser.ofCodec(
                Outcome::decode,
                Outcome::encode,
                List.of(Outcome.applied(VALUE), Outcome.applied(SessionCommand.MARK), Outcome.retry("why")));
    }

    /** The rows in front of an application's snapshot, which are then loaded. */
    public static Parser snapshots() {
        return Parser.of(() -> List.of(VALUE, Fields.write(out -> SnapshotWithRows.writeRows(rows(), out))), input -> {
                    SnapshotWithRows snapshot = SnapshotWithRows.open(Parts.stream(input));
                    new StateVersion(2, 0).checkReads(snapshot.rows());
                    Deduplicator tables = new Deduplicator(
                            new StateWithCommands.Writer(OutputStream.nullOutputStream()),
                            new SessionRows(false),
                            (session, sequence, outcome, at) -> {},
                            position -> {});
                    try {
                        tables.load(snapshot.rows(), snapshot.packedKeys());
                    } finally {
                        tables.keys().heap().set(0);
                    }
                    return tables.captureRows();
                })
                .orWith(IOException.class)
                .orWith(ConsensusException.class)
                .orWith(IllegalStateException.class);
    }

    private static List<Map.Entry<Bytes, Bytes>> rows() {
        SessionTable sessions = new SessionTable(SessionCommand.WINDOW_SIZE);
        sessions.open(1, 1000, new SessionRows(false));
        return List.of(
                Map.entry(SessionRows.TIME_KEY, SessionRows.encodeTime(5, true)),
                Map.entry(
                        SessionRows.sessionKey(1),
                        sessions.sessions().iterator().next().encode()),
                Map.entry(SessionRows.outcomeKey(1, 1), VALUE),
                Map.entry(
                        SessionRows.VERSIONS_KEY,
                        VersionTable.NONE.with(Map.of(Samples.SELF, 2)).encode()),
                Map.entry(
                        SessionRows.WRITER_KEY, new StateVersion(2, 1).encode().orElseThrow()),
                SessionRows.rowOf(TimerTable.Timer.at(KEY, 3, 9)),
                SessionRows.rowOf(new UsedKey(KEY, 9, 1, VALUE)));
    }
}
