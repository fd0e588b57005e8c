package io.quorate.server.dialect;

import io.quorate.api.NodeId;
import java.util.Optional;

/**
 * How a config file of another program numbers its members. Node IDs in Quorate begin at 1, so a member 0 becomes node
 * {@value #ZERO}. All other members keep their numbers, so that a number never means two nodes.
 *
 * @param fromZero whether the file has a member 0
 * @param own the number, as written in the file, of the member that this file configures; empty if the file does not
 *     say
 */
public record Numbers(boolean fromZero, Optional<String> own) {

    /** The numbering of a native Quorate config, which needs no translation. */
    public static final Numbers OWN = new Numbers(false, Optional.empty());

    /** The node ID for a member that the config file numbers 0. */
    public static final int ZERO = 100;

    /** Translates a member's number in the file to its node ID. */
    String translate(String number) {
        return fromZero && number.strip().matches("0+") ? Integer.toString(ZERO) : number;
    }

    /**
     * The node that {@code number} means in this file.
     *
     * @throws IllegalArgumentException if it is not a valid node ID
     */
    public NodeId node(String number) {
        return NodeId.parse(translate(number));
    }
}
