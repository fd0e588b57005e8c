package io.quorate.backup.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A place in S3.
 *
 * @param prefix begins the key of each object; empty, or ends with {@code /}
 */
record S3Location(String bucket, String prefix) {
    private static final String SCHEME = "s3://";

    /** Wider than the rule for new buckets, since old ones and other stores have such names. */
    private static final Pattern BUCKET = Pattern.compile("[A-Za-z0-9][\\w.-]{1,253}[A-Za-z0-9]");

    /** Leaves half of the length of a key for the object's name. */
    private static final int PREFIX_BYTES_MAX = 512;

    static S3Location of(String location) {
        String path = location.substring(SCHEME.length()) + (location.endsWith("/") ? "" : "/");
        int slash = path.indexOf('/');
        return new S3Location(path.substring(0, Math.max(0, slash)), path.substring(slash + 1));
    }

    /** Why a location is malformed, as a clause; empty if it is not. */
    static Optional<String> problem(String location) {
        if (!location.startsWith(SCHEME) || !BUCKET.matcher(of(location).bucket).matches()) {
            return Optional.of(
                    "it must be s3://BUCKET or s3://BUCKET/PREFIX, with the bucket's name alone; a host belongs in the S3 setting endpoint");
        }
        S3Location place = of(location);
        if (place.bucket.endsWith("--x-s3")) {
            return Optional.of("a directory bucket does not list its objects in order; use a general purpose bucket");
        }
        if (place.prefix.getBytes(UTF_8).length > PREFIX_BYTES_MAX) {
            return Optional.of("its prefix must have at most " + PREFIX_BYTES_MAX + " bytes");
        }
        return isPlain(place.prefix)
                ? Optional.empty()
                : Optional.of("its prefix must have no control character, and no part that is empty, '.' or '..'");
    }

    /** Whether servers and proxies leave a path as it is. */
    private static boolean isPlain(String path) {
        return Stream.of("//", "/./", "/../").noneMatch(("/" + path)::contains)
                && path.chars().noneMatch(Character::isISOControl);
    }

    String keyOf(String name) {
        return prefix + name;
    }

    String nameOf(String key) {
        return key.substring(prefix.length());
    }

    String urlOf(String name) {
        return SCHEME + bucket + "/" + keyOf(name);
    }
}
