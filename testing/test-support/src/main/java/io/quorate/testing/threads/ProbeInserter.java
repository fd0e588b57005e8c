package io.quorate.testing.threads;

import java.lang.instrument.ClassFileTransformer;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Makes the product call {@link Probes} before it takes a lock or makes a {@link Call}. */
final class ProbeInserter implements ClassFileTransformer {

    private static final Pattern TEST_LOCATION = Pattern.compile(
            ".*(/test-classes/|-tests\\.jar|/(testkit|simulator[-a-z]*)(/target/classes/|-[^/]*\\.jar))");

    /** Generated messages have no locks, and are half of the product's code. */
    private static final Pattern SKIPPED = Pattern.compile("io/quorate/(testing/|.*/v1/).*");

    /** The method in which a thread runs a replica's loop. */
    private static final String LOOP = "io/quorate/runtime/host/loop/Mailbox.work";

    static boolean isTestCode(Class<?> type) {
        return isTestCode(type.getProtectionDomain());
    }

    private static boolean isTestCode(ProtectionDomain domain) {
        CodeSource source = domain.getCodeSource();
        return source != null
                && source.getLocation() != null
                && TEST_LOCATION.matcher(source.getLocation().getPath()).matches();
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] code) {
        boolean isOfProduct = name != null
                && name.startsWith("io/quorate/")
                && !SKIPPED.matcher(name).matches();
        if (!isOfProduct || !seesProbes(loader) || isTestCode(domain)) {
            return null;
        }
        ClassReader reader = new ClassReader(code);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String method, String descriptor, String signature, String[] thrown) {
                        return new MethodProbes(
                                super.visitMethod(access, method, descriptor, signature, thrown), name, method, access);
                    }
                },
                0);
        return writer.toByteArray();
    }

    // The identity of a loader matters, not its contents.
    @SuppressWarnings("ReferenceEquality")
    private static boolean seesProbes(ClassLoader loader) {
        return loader != null && (loader == Probes.class.getClassLoader() || seesProbes(loader.getParent()));
    }

    private static final class MethodProbes extends MethodVisitor {
        private final String type;
        private final int access;
        private final boolean isLoop;
        private int line;

        /** The field that was read last, which names a lock that is taken next. */
        private String field;

        MethodProbes(MethodVisitor next, String type, String method, int access) {
            super(Opcodes.ASM9, next);
            this.type = type;
            this.access = access;
            this.isLoop = LOOP.equals(type + "." + method);
            this.field = type.replace('/', '.') + "." + method;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            if (isLoop) {
                probe("entersLoop", "");
            }
            if ((access & Opcodes.ACC_SYNCHRONIZED) != 0) {
                if ((access & Opcodes.ACC_STATIC) != 0) {
                    super.visitLdcInsn(Type.getObjectType(type));
                } else {
                    super.visitVarInsn(Opcodes.ALOAD, 0);
                }
                super.visitLdcInsn(type.replace('/', '.') + ".class");
                probe("entersMonitor", "Ljava/lang/Object;Ljava/lang/String;");
            }
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
            super.visitLineNumber(number, start);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            field = owner.replace('/', '.') + "." + name;
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.MONITORENTER) {
                probeReceiver("entersMonitor", field);
            } else if (opcode == Opcodes.RETURN && isLoop) {
                probe("leavesLoop", "");
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String method, String descriptor, boolean isInterface) {
            Call.of(owner, method, descriptor)
                    .ifPresent(call -> insert(call, simple(owner) + "." + method + " in " + simple(type) + ":" + line));
            super.visitMethodInsn(opcode, owner, method, descriptor, isInterface);
        }

        private void insert(Call call, String site) {
            switch (call) {
                case BLOCK, AWAIT_SIGNAL -> {
                    super.visitLdcInsn(site);
                    probe(call == Call.BLOCK ? "blocks" : "awaitsSignal", "Ljava/lang/String;");
                }
                case JOIN -> probeReceiver("joins", site);
                case LOCK -> probeReceiver("locks", field);
                case LOCK_SHARED -> probeReceiver("locksShared", field);
                case TRY_LOCK -> probeReceiver("triesLock", field);
                case UNLOCK -> {
                    super.visitInsn(Opcodes.DUP);
                    probe("unlocks", "Ljava/lang/Object;");
                }
                case UNLOCK_STAMP -> {
                    // Turns "lock, stamp" on the stack into "lock, stamp, lock".
                    super.visitInsn(Opcodes.DUP2_X1);
                    super.visitInsn(Opcodes.POP2);
                    super.visitInsn(Opcodes.DUP_X2);
                    probe("unlocks", "Ljava/lang/Object;");
                }
            }
        }

        private void probeReceiver(String probe, String text) {
            super.visitInsn(Opcodes.DUP);
            super.visitLdcInsn(text);
            probe(probe, "Ljava/lang/Object;Ljava/lang/String;");
        }

        private void probe(String name, String parameters) {
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, Type.getInternalName(Probes.class), name, "(" + parameters + ")V", false);
        }

        private static String simple(String internalName) {
            return internalName.substring(internalName.lastIndexOf('/') + 1);
        }
    }
}
