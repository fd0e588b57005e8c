/**
 * The certificates, token and users of a running node: reloads them, and reports their problems.
 *
 * <p>{@link NodeCredentials} reloads, and {@code CredentialReport} reports, also of certificates that expire.
 */
@NullMarked
package io.quorate.server.credentials;

import org.jspecify.annotations.NullMarked;
