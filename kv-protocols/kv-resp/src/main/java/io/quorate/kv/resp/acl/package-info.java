/**
 * Translates between Redis's ACL rules and the users that all protocols share.
 *
 * <p>Begin at {@link AclUser}.
 */
@NullMarked
package io.quorate.kv.resp.acl;

import org.jspecify.annotations.NullMarked;
