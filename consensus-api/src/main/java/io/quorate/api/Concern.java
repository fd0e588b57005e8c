package io.quorate.api;

/**
 * A lasting problem that needs a person, although the group may still serve.
 *
 * @param kind a stable name for alert rules, such as {@code snapshot-failure}; later releases may add more
 * @param problem what is wrong, as a clause that names the node
 * @param remedy what to do about it, as an imperative clause
 * @param command the command line that helps, without the options that select the group; empty if none does
 */
public record Concern(String kind, String problem, String remedy, String command) {

    /** The problem and its remedy, as one sentence. */
    public String message() {
        return problem + "; " + remedy + (command.isEmpty() ? "" : ": " + command);
    }
}
