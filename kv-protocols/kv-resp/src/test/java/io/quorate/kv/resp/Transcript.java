package io.quorate.kv.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.wire.InlineRequest;
import io.quorate.kv.resp.program.wire.Request;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Recorded requests with their replies. Each line with {@code " => "} has an inline request, and then its reply with
 * spaces for line ends and with hexadecimal escapes for unprintable bytes.
 */
public record Transcript(List<Exchange> exchanges) {

    private static final List<String> EXTREMES =
            List.of("", "-1", "2147483647", "4294967295", "9223372036854775807", "-9223372036854775808", "1e4932");

    public record Exchange(String request, String reply) {}

    /** Reads a resource in the package of a test. */
    public static Transcript of(Class<?> test, String name) {
        try (InputStream in = test.getResourceAsStream(name)) {
            return new Transcript(new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.contains(" => "))
                    .map(line -> line.split(" => ", 2))
                    .map(parts -> new Exchange(parts[0], parts[1]))
                    .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<String> requests() {
        return exchanges.stream().map(Exchange::request).toList();
    }

    /** Sends each request, and expects its recorded reply. */
    public void check(TestFrontEnd.Peer client) {
        for (Exchange exchange : exchanges) {
            assertThat(printable(client.ask(exchange.request())))
                    .as("%s", exchange.request())
                    .isEqualTo(exchange.reply());
        }
    }

    private static String printable(String reply) {
        return reply.chars()
                .mapToObj(c -> c < ' ' || c > '~' ? "\\x%02x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
    }

    /** Replaces each argument by extreme values, and expects that the program does not throw. */
    public void checkExtremeArguments(FakeNode node) {
        for (String request : requests()) {
            List<Bytes> parts = InlineRequest.parse(request).parts();
            for (int at = 1; at < parts.size(); at++) {
                for (String extreme : EXTREMES) {
                    List<Bytes> changed = new ArrayList<>(parts);
                    changed.set(at, Bytes.utf8(extreme));
                    Unit unit = new Unit(
                            false,
                            List.of(),
                            List.of(new Unit.Step(0, new Request(changed)), new Unit.Step(0, new Request(parts))));
                    assertThat(node.run(List.of(Bytes.wrap(unit.encode())), Optional.empty()))
                            .as("%s with %s", request, extreme)
                            .isInstanceOf(KvOutcome.Replied.class);
                }
            }
        }
    }
}
