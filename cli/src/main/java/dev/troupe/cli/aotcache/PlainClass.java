package dev.troupe.cli.aotcache;

import java.lang.classfile.Annotation;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.MethodParametersAttribute;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.invoke.LambdaMetafactory;

/**
 * Removes from a class of Scala's compiler what only this compiler, debuggers and Java's serialization use. The class does the
 * same as before, and stack traces keep their line numbers.
 *
 * <p>Scala makes each lambda serializable. The JVM's cache omits such lambdas, so each start would generate their classes.
 */
final class PlainClass {
    private static final ClassFile FORMAT = ClassFile.of(
            ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.DebugElementsOption.DROP_DEBUG,
            ClassFile.AttributesProcessingOption.DROP_UNKNOWN_ATTRIBUTES,
            ClassFile.DeadCodeOption.KEEP_DEAD_CODE,
            ClassFile.StackMapsOption.DROP_STACK_MAPS); // they are copied, because computing them needs other classes

    private static final DirectMethodHandleDesc PLAIN_LAMBDA = ConstantDescs.ofCallsiteBootstrap(
            ClassDesc.of(LambdaMetafactory.class.getName()),
            "metafactory",
            ConstantDescs.CD_CallSite,
            ConstantDescs.CD_MethodType,
            ConstantDescs.CD_MethodHandle,
            ConstantDescs.CD_MethodType);

    /** The arguments that both of the JDK's factories of lambdas have. */
    private static final int COMMON_ARGUMENTS = 3;

    private PlainClass() {}

    /** The new class file; the same one if the JDK cannot rewrite it, as with a switch that ends at the largest integer. */
    static byte[] of(byte[] file) {
        try {
            return FORMAT.transformClass(FORMAT.parse(file), PlainClass::member);
        } catch (IllegalArgumentException unsupported) {
            return file;
        }
    }

    private static void member(ClassBuilder plain, ClassElement element) {
        if (element instanceof MethodModel method) {
            if (!method.methodName().equalsString("$deserializeLambda$")) {
                plain.transformMethod(method, PlainClass::part);
            }
        } else if (!isScalaSignature(element)) {
            plain.with(element);
        }
    }

    private static boolean isScalaSignature(ClassElement element) {
        return element instanceof RuntimeVisibleAnnotationsAttribute attribute
                && attribute.annotations().stream()
                        .map(Annotation::className)
                        .allMatch(name -> name.stringValue().startsWith("Lscala/reflect/Scala"));
    }

    private static void part(MethodBuilder plain, MethodElement element) {
        if (element instanceof CodeModel code) {
            plain.withCode(builder -> {
                code.forEach(instruction -> instruction(builder, instruction));
                code.findAttribute(Attributes.stackMapTable()).ifPresent(builder::with);
            });
        } else if (!(element instanceof MethodParametersAttribute || element instanceof SignatureAttribute)) {
            plain.with(element);
        }
    }

    private static void instruction(CodeBuilder plain, CodeElement element) {
        if (element instanceof InvokeDynamicInstruction lambda && isOnlySerializable(lambda)) {
            plain.invokedynamic(DynamicCallSiteDesc.of(
                    PLAIN_LAMBDA,
                    lambda.name().stringValue(),
                    lambda.typeSymbol(),
                    lambda.bootstrapArgs().subList(0, COMMON_ARGUMENTS).toArray(ConstantDesc[]::new)));
        } else {
            plain.with(element);
        }
    }

    /**
     * Whether it is a lambda that needs no further interfaces or bridge methods. Scala asks for a bridge in each of its
     * functions, but their interfaces have no method that could call it.
     */
    private static boolean isOnlySerializable(InvokeDynamicInstruction site) {
        return site.bootstrapMethod().owner().equals(PLAIN_LAMBDA.owner())
                && site.bootstrapMethod().methodName().equals("altMetafactory")
                && site.bootstrapArgs().get(COMMON_ARGUMENTS) instanceof Integer flags
                && (flags & LambdaMetafactory.FLAG_MARKERS) == 0
                && ((flags & LambdaMetafactory.FLAG_BRIDGES) == 0
                        || site.typeSymbol().returnType().descriptorString().startsWith("Lscala/Function"));
    }
}
