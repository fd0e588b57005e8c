package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.InlineRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A {@link ProgramClient} of a new node, for commands that are written as one line. */
public final class InlineClient {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    public final FakeNode node = frontEnd.node;
    private final ProgramClient program = new ProgramClient(node);

    /** The reply, with spaces for line ends. */
    public String ask(String inlineRequest) {
        return ask(inlineRequest, Stream.empty());
    }

    /** As {@link #ask(String)}, with further arguments. */
    public String ask(String start, Stream<?> arguments) {
        return program.ask(Stream.concat(InlineRequest.parse(start).parts().stream(), arguments)
                .toArray());
    }

    public String askInResp3(String inlineRequest) {
        TestFrontEnd.Peer peer = frontEnd.connect();
        peer.ask("hello 3");
        return peer.ask(inlineRequest);
    }

    /** The bulk strings of a reply, none of which may be empty or have a space. */
    public List<String> strings(String inlineRequest) {
        String reply = ask(inlineRequest);
        assertThat(reply.charAt(0)).as(reply).isIn('*', '$');
        return Stream.of(reply.split(" ", -1))
                .filter(word -> !word.matches("[*$].*"))
                .toList();
    }

    /** The string of a key, byte for byte. */
    public Bytes get(String key) {
        return program.bulk("get", key);
    }

    /** Follows the cursor of a scan to its end, and runs something after each page. */
    public List<String> scan(String command, String options, Runnable afterPage) {
        List<String> elements = new ArrayList<>();
        String cursor = "0";
        do {
            List<String> page = strings(command + " " + cursor + " " + options);
            cursor = page.get(0);
            elements.addAll(page.subList(1, page.size()));
            afterPage.run();
        } while (!cursor.equals("0"));
        return elements;
    }

    /** The steps of work of a command, which must succeed. */
    public long steps(String inlineRequest) {
        return program.steps(InlineRequest.parse(inlineRequest).parts().toArray());
    }

    public String digest() {
        return node.store.digest().hash().toHex();
    }
}
