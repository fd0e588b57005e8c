package io.quorate.support.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/**
 * Makes a private key and its certificates usable for TLS. Internal.
 *
 * @hidden
 */
public final class TlsKeys {

    private static final char[] NO_PASSWORD = {};

    private TlsKeys() {}

    /** The key managers that present {@code chain}, whose first certificate is that of the key. */
    public static KeyManager[] managersOf(PrivateKey key, List<X509Certificate> chain)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        // The store never leaves memory, so the default of 10,000 rounds would only waste time.
        store.setEntry(
                "own",
                new KeyStore.PrivateKeyEntry(key, chain.toArray(new Certificate[0])),
                new KeyStore.PasswordProtection(
                        NO_PASSWORD, "PBEWithHmacSHA256AndAES_128", new PBEParameterSpec(new byte[16], 1)));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, NO_PASSWORD);
        return factory.getKeyManagers();
    }
}
