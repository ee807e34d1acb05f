package dev.troupe.cli.aotcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PlainClassTest {
    /** Loads Scala's library again, with plain classes. */
    private final ClassLoader plain = new ClassLoader(ClassLoader.getPlatformClassLoader()) {
        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream in = PlainClassTest.class.getResourceAsStream('/' + name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] file = PlainClass.of(in.readAllBytes());
                return defineClass(name, file, 0, file.length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    /** The function "x => second(first(x))" of a library, for two maps. */
    private static Object composed(ClassLoader library) throws ReflectiveOperationException {
        Class<?> function = library.loadClass("scala.Function1");
        var map = library.loadClass("scala.collection.immutable.Map$Map1").getConstructor(Object.class, Object.class);
        return function.getMethod("compose", function).invoke(map.newInstance("b", "c"), map.newInstance("a", "b"));
    }

    private Method apply() throws ReflectiveOperationException {
        return plain.loadClass("scala.Function1").getMethod("apply", Object.class);
    }

    @Test
    void aLambdaWorksAndIsNotSerializable() throws Exception {
        assertThat(composed(getClass().getClassLoader())).isInstanceOf(Serializable.class);

        Object lambda = composed(plain);

        assertThat(lambda.getClass().isHidden()).isTrue();
        assertThat(lambda).isNotInstanceOf(Serializable.class);
        assertThat(apply().invoke(lambda, "a")).isEqualTo("c");
    }

    @Test
    void stackTracesKeepTheirLines() {
        @SuppressWarnings("unchecked")
        Throwable original = catchThrowable(
                () -> ((scala.Function1<Object, Object>) composed(getClass().getClassLoader())).apply("z"));

        Throwable failure = catchThrowable(() -> apply().invoke(composed(plain), "z"));

        assertThat(assertThat(failure).cause().actual().getStackTrace()[0])
                .returns(original.getStackTrace()[0].getFileName(), StackTraceElement::getFileName)
                .returns(original.getStackTrace()[0].getLineNumber(), StackTraceElement::getLineNumber);
    }

    @Test
    @Tag("thorough")
    void allClassesOfALibraryStayValid() throws Exception {
        Path library = Path.of(ShardRegion.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        ClassFile format = ClassFile.of();
        long before = 0;
        long after = 0;
        try (JarFile jar = new JarFile(library.toFile())) {
            for (JarEntry entry : jar.stream()
                    .filter(each -> each.getName().endsWith(".class"))
                    .toList()) {
                byte[] original = jar.getInputStream(entry).readAllBytes();
                byte[] file = PlainClass.of(original);
                assertThat(format.verify(file)).as(entry.getName()).hasSameSizeAs(format.verify(original));
                assertThat(PlainClass.of(file)).as(entry.getName()).isEqualTo(file);
                before += original.length;
                after += file.length;
            }
        }
        assertThat(after).isLessThan(before * 9 / 10);
    }
}
