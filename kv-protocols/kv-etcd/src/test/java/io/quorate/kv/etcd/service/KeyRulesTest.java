package io.quorate.kv.etcd.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyRulesTest {
    @Test
    void deletingAllKeysNeedsTheRightToDestroy() {
        StoredUser.Builder user = UserEditor.newUser("all")
                .addGrants(Grants.ofPrefix(Space.ETCD, Bytes.EMPTY).setWrite(true));
        ByteString zero = ByteString.copyFrom(new byte[1]);
        DeleteRangeRequest all =
                DeleteRangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).build();
        DeleteRangeRequest rest =
                all.toBuilder().setKey(ByteString.copyFromUtf8("a")).build();
        assertThat(KeyRules.delete(Rights.of(user.build(), List.of()), all)).isPresent();
        assertThat(KeyRules.delete(Rights.of(user.build(), List.of()), rest)).isEmpty();
        assertThat(KeyRules.delete(Rights.of(user.setMayDestroy(true).build(), List.of()), all))
                .isEmpty();
    }
}
