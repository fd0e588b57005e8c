package io.quorate.cli.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;

/** Asks the operator before a command does what it has just described. */
public final class Confirmation {

    private Confirmation() {}

    /**
     * Returns once the operator has agreed.
     *
     * @throws UsageException if there is no terminal to ask at
     * @throws IllegalStateException if the operator declines
     */
    public static void require(PrintWriter err) throws IOException {
        if (!Terminal.showsProgress()) {
            throw new UsageException("nothing was changed; to accept this, add --yes");
        }
        err.print("Type yes to continue: ");
        err.flush();
        String answer = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())).readLine();
        if (answer == null || !answer.strip().equalsIgnoreCase("yes")) {
            throw new IllegalStateException("nothing was changed");
        }
    }
}
