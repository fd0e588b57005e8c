package io.quorate.kv;

import java.util.List;

/**
 * One page of the changes that match a {@link ChangeQuery}.
 *
 * @param changes ordered by version, and within a version in the order of its transaction
 * @param throughVersion all changes up to this version are included; the next page begins at the following version
 */
public record ChangePage(List<KvChange> changes, long throughVersion) {
    public ChangePage {
        changes = List.copyOf(changes);
    }
}
