package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.cli.Main;
import io.quorate.cli.Subcommand;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The process of a {@link SharedJvm}. It prints its port, and then runs one command at a time. A request has the
 * password, the number of variables, their names and values, the number of arguments, and these. A reply has the
 * output, the errors and the exit code. Each field ends with NUL.
 */
@Command(name = "commands", hidden = true)
public final class CommandServer implements Subcommand, Callable<Integer> {

    @Parameters
    String password = "";

    @Override
    public Object command() {
        return this;
    }

    @Override
    public Integer call() throws IOException, ReflectiveOperationException {
        ProcessHandle parent = ProcessHandle.current().parent().orElseThrow();
        parent.onExit().thenRun(() -> Runtime.getRuntime().halt(0));
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            System.out.println(server.getLocalPort());
            while (true) {
                try (Socket client = server.accept()) {
                    answer(client);
                }
            }
        }
    }

    private void answer(Socket client) throws IOException, ReflectiveOperationException {
        InputStream request = new BufferedInputStream(client.getInputStream());
        if (!field(request).equals(password)) {
            return;
        }
        Map<String, String> environment = environment();
        environment.clear();
        for (int left = Integer.parseInt(field(request)); left > 0; left--) {
            environment.put(field(request), field(request));
        }
        String[] arguments = new String[Integer.parseInt(field(request))];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = field(request);
        }
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Main.run(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
        client.getOutputStream().write((out + "\0" + err + "\0" + exit + "\0").getBytes(UTF_8));
    }

    private static String field(InputStream request) throws IOException {
        ByteArrayOutputStream field = new ByteArrayOutputStream();
        for (int next = request.read(); next > 0; next = request.read()) {
            field.write(next);
        }
        return field.toString(UTF_8);
    }

    // System.getenv() is a read-only view of this map.
    @SuppressWarnings("unchecked")
    private static Map<String, String> environment() throws ReflectiveOperationException {
        Field viewed = System.getenv().getClass().getDeclaredField("m");
        viewed.setAccessible(true);
        return (Map<String, String>) viewed.get(System.getenv());
    }
}
