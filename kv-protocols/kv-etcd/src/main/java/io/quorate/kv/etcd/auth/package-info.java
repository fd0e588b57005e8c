/** etcd's users and roles, in terms of the cluster's users and policies. */
@NullMarked
package io.quorate.kv.etcd.auth;

import org.jspecify.annotations.NullMarked;
