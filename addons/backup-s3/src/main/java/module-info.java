/** Scheduled backups in S3: the object store for locations that begin with {@code s3://}. */
module io.quorate.backup.s3store {
    requires io.quorate.api;
    requires io.quorate.backup;
    requires java.net.http;
    requires java.xml;
    requires software.amazon.awssdk.auth;
    requires software.amazon.awssdk.awscore;
    requires software.amazon.awssdk.core;
    requires software.amazon.awssdk.http;
    requires software.amazon.awssdk.profiles;
    requires software.amazon.awssdk.regions;
    requires software.amazon.awssdk.retries;
    requires software.amazon.awssdk.retries.api;
    requires software.amazon.awssdk.services.s3;
    requires software.amazon.awssdk.services.sts;
    requires software.amazon.awssdk.utils;
    requires io.quorate.support;
    requires static org.jspecify;

    provides io.quorate.backup.store.ObjectStoreProvider with
            io.quorate.backup.s3.S3StoreProvider;
}
