package io.quorate.backup.s3;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Says why a call has failed, as a clause with the way out. */
final class S3Failures {
    private static final int QUOTED_MAX = 200;

    private S3Failures() {}

    static String explain(RuntimeException failure, S3Settings settings) {
        Optional<SetupException> mistake = cause(failure, SetupException.class);
        if (mistake.isPresent()) {
            return String.valueOf(mistake.get().getMessage());
        }
        String store = settings.endpoint().map(URI::toString).orElse("Amazon S3 in " + settings.region());
        return store
                + " "
                + (failure instanceof AwsServiceException answer
                        ? refusal(answer, settings)
                        : silence(failure, settings));
    }

    /** S3's code of the error, such as {@code NoSuchKey}; empty if the answer has none. */
    static String codeOf(AwsServiceException answer) {
        return Objects.requireNonNullElse(answer.awsErrorDetails().errorCode(), "");
    }

    private static String refusal(AwsServiceException answer, S3Settings settings) {
        AwsErrorDetails details = answer.awsErrorDetails();
        Optional<String> region = details.sdkHttpResponse()
                .firstMatchingHeader("x-amz-bucket-region")
                .filter(actual -> !actual.equals(settings.region()));
        if (region.isPresent() && answer.statusCode() <= 400) {
            return "has the bucket in " + brief(region.get()) + "; give that as the S3 setting region";
        }
        String code = codeOf(answer);
        return switch (code) {
            case "NoSuchBucket" -> "has no such bucket; create it, or correct the location";
            case "InvalidAccessKeyId" -> "does not know the access key; check the S3 setting access_key_id";
            case "SignatureDoesNotMatch" -> "refuses the signature; check the secret key";
            case "ExpiredToken", "InvalidToken" -> "refuses the session token; renew the credentials";
            case "AccessDenied" ->
                "denies access; allow the credentials to list the bucket, and to get, put and delete its objects";
            case "RequestTimeTooSkewed" -> "has another time than this machine; correct the clock";
            case "PermanentRedirect",
                    "AuthorizationHeaderMalformed",
                    "IllegalLocationConstraintException",
                    "InvalidRegion" ->
                "does not serve the bucket in "
                        + settings.region()
                        + " ("
                        + brief(details.errorMessage())
                        + "); check the S3 setting region";
            default ->
                "answers "
                        + answer.statusCode()
                        + (code.isEmpty() ? "" : " " + brief(code) + " (" + brief(details.errorMessage()) + ")")
                        + (answer.statusCode() >= 500
                                ? "; check the store's health and free space"
                                : "; check the store, and the S3 settings endpoint and addressing");
        };
    }

    private static String silence(RuntimeException failure, S3Settings settings) {
        if (cause(failure, HttpTimeoutException.class).isPresent()) {
            return "does not answer within "
                    + settings.timeout().toMillis()
                    + "ms; check the store and the network, or raise the S3 setting timeout";
        }
        if (cause(failure, CertificateException.class).isPresent()) {
            return "has a certificate that is not trusted ("
                    + origin(failure)
                    + "); check the S3 settings endpoint and ca_file";
        }
        if (cause(failure, SSLException.class).isPresent()) {
            return "fails at TLS (" + origin(failure) + "); check whether the endpoint begins with http or https";
        }
        if (cause(failure, UnresolvedAddressException.class).isPresent()) {
            return "has a host name that is not found; check the S3 settings endpoint, region and addressing";
        }
        if (cause(failure, ConnectException.class).isPresent()) {
            return "cannot be reached; check that the store runs, and the S3 setting endpoint";
        }
        return "gives no usable answer (" + origin(failure) + "); check the store, and the S3 setting endpoint";
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    static <T> Optional<T> cause(Throwable failure, Class<T> type) {
        return causes(failure).filter(type::isInstance).map(type::cast).findFirst();
    }

    private static String origin(Throwable failure) {
        return brief(causes(failure)
                .map(Throwable::getMessage)
                .filter(Objects::nonNull)
                .reduce((outer, inner) -> inner)
                .orElse(null));
    }

    /** Another program's words, on one short line. */
    static String brief(@Nullable String words) {
        String line = words == null
                ? "no reason given"
                : words.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
        return line.length() > QUOTED_MAX ? line.substring(0, QUOTED_MAX) + "..." : line;
    }
}
