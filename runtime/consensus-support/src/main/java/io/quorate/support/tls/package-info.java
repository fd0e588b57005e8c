/**
 * Keys and certificates. Internal.
 *
 * <p>{@link PemFiles} reads them in the forms that tools write. {@link TlsKeys} hands them to the JDK, and
 * {@link TlsVersions} names the protocols that Quorate accepts.
 */
@NullMarked
package io.quorate.support.tls;

import org.jspecify.annotations.NullMarked;
