/** Translates between Redis's ACL rules and the users that all protocols share. */
@NullMarked
package io.quorate.kv.resp.acl;

import org.jspecify.annotations.NullMarked;
