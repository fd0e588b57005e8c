/**
 * Users, their rights and the audit log, as all client protocols share them. A front end begins at
 * {@link io.quorate.kv.protocol.access.AccessControl}. Internal.
 */
@NullMarked
package io.quorate.kv.protocol.access;

import org.jspecify.annotations.NullMarked;
