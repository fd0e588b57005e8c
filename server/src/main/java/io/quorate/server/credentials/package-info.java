/**
 * The certificates, token and users of a running node: reloads them, and reports their problems.
 */
@NullMarked
package io.quorate.server.credentials;

import org.jspecify.annotations.NullMarked;
