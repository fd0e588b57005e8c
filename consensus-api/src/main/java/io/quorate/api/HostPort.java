package io.quorate.api;

import io.quorate.api.internal.TypedText;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An address: {@code host:port}, an IPv6 host in brackets.
 *
 * @param host a host name or IP address, without brackets
 * @param port 0 to 65,535
 */
public record HostPort(String host, int port) {

    private static final Pattern IPV4_LOOPBACK = Pattern.compile("127(\\.(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)){3}");

    /**
     * Parses an address.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if the text is not an address
     */
    public static HostPort parse(String address) {
        return read(address, false).orElseThrow(() -> invalid(address));
    }

    /**
     * Parses an address whose IPv6 host may lack its brackets: the port follows the last colon. Empty if the text is
     * not an address.
     */
    public static Optional<HostPort> findLenient(String address) {
        return read(address, true);
    }

    private static Optional<HostPort> read(String address, boolean lenient) {
        int colon = address.lastIndexOf(':');
        String host = colon < 0 ? "" : address.substring(0, colon);
        String bare = withoutBrackets(host);
        boolean isHost = !bare.isBlank()
                && bare.equals(bare.strip())
                && TypedText.firstUnusual(bare).isEmpty()
                && !bare.contains("/")
                && (lenient || !bare.equals(host) || !host.contains(":"))
                && (!bare.contains(":") || isIpv6(bare));
        return isHost ? port(address.substring(colon + 1)).map(port -> new HostPort(bare, port)) : Optional.empty();
    }

    private static boolean isIpv6(String bare) {
        try {
            return new URI("//[" + bare + "]").getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static String withoutBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /** Why {@code address} is invalid, as a sentence that starts with the address; empty if it is valid. */
    public static Optional<String> problem(String address) {
        try {
            parse(address);
            return Optional.empty();
        } catch (ConsensusException e) {
            return Optional.of(notation(address));
        }
    }

    /**
     * Whether a host is a loopback address: other machines cannot reach it, and data sent to it does not leave this
     * machine. Does not resolve names; the only accepted name is {@code localhost}.
     *
     * @param host a host name or IP address, with or without brackets
     */
    public static boolean isLoopback(String host) {
        String bare = withoutBrackets(host);
        if (!bare.contains(":")) {
            return bare.toLowerCase(Locale.ROOT).equals("localhost")
                    || IPV4_LOOPBACK.matcher(bare).matches();
        }
        try {
            // Brackets make the JDK parse an IPv6 literal, without a DNS lookup.
            return InetAddress.getByName("[" + bare + "]").isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static Optional<Integer> port(String text) {
        boolean isNumber = !text.isEmpty() && text.length() <= 5 && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return isNumber ? Optional.of(Integer.parseInt(text)).filter(port -> port <= 65_535) : Optional.empty();
    }

    private static RuntimeException invalid(String address) {
        return new ConsensusError.Invalid("address " + notation(address)).asException();
    }

    private static String notation(String address) {
        return "'"
                + address
                + "' is not host:port, such as localhost:7001 or [::1]:7001"
                + TypedText.firstUnusual(address)
                        .map(what -> "; it has the character " + what)
                        .orElse("");
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
