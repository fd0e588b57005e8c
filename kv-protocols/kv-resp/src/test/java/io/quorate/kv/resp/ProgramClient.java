package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.resp.program.LargeUnit;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs commands in the program of a node, without a front end, so that all bytes are kept. */
public final class ProgramClient {

    public final FakeNode node;
    public int database;

    public ProgramClient(FakeNode node) {
        this.node = node;
    }

    /** The encoded reply to a command whose parts are {@link Bytes}, or stand for their text. */
    public Bytes call(Stream<?> parts) {
        Request request =
                new Request(parts.map(part -> part instanceof Bytes bytes ? bytes : Text.bytes(part.toString()))
                        .toList());
        Unit unit = new Unit(false, List.of(), List.of(new Unit.Step(database, request)));
        UnitResult result = run(unit);
        if (result.kind() == UnitResult.Kind.SEND_AS_LARGE) {
            result = run(LargeUnit.split(Bytes.wrap(unit.encode()), 0, Bytes.EMPTY, Integer.MAX_VALUE)
                    .get(0)
                    .toUnit());
            assertThat(result.kind()).as("a large reply needs a front end").isNotEqualTo(UnitResult.Kind.ATTACHED);
        }
        Bytes reply = result.replies().get(0);
        return result.ran() ? reply : Reply.of(new RespError("ERR " + reply.toUtf8()));
    }

    private UnitResult run(Unit unit) {
        KvOutcome outcome = node.run(List.of(Bytes.wrap(unit.encode())), Optional.empty());
        return UnitResult.decode(((KvOutcome.Replied) outcome).reply()).get(0);
    }

    /** The reply, with spaces for line ends. */
    public String ask(Object... parts) {
        return Text.of(call(Stream.of(parts))).replace("\r\n", " ").strip();
    }

    /** The string in a bulk reply. */
    public Bytes bulk(Object... parts) {
        Bytes reply = call(Stream.of(parts));
        assertThat((char) reply.get(0)).as("%s", reply).isEqualTo('$');
        return reply.slice(Text.of(reply).indexOf('\n') + 1, reply.size() - 2);
    }

    /** The bulk strings in a reply, if none of them has a line end or begins with a type's mark. */
    public List<String> strings(Object... parts) {
        return Text.of(call(Stream.of(parts)))
                .lines()
                .filter(line -> !line.matches("[*$].*"))
                .toList();
    }

    /** Runs {@code command key} with the arguments of many elements, some thousands at a time. */
    public void fill(String command, String key, int elements, IntFunction<Stream<?>> arguments) {
        int batch = 10_000;
        for (int first = 0; first < elements; first += batch) {
            Stream<Object> parts = IntStream.range(first, Math.min(elements, first + batch))
                    .boxed()
                    .flatMap(arguments::apply);
            assertThat(Text.of(call(Stream.concat(Stream.of(command, key), parts))))
                    .startsWith(":");
        }
    }

    /** The work of a command, which must succeed. */
    public long steps(Object... parts) {
        assertThat(ask(parts)).doesNotStartWith("-");
        return node.lastSteps;
    }
}
