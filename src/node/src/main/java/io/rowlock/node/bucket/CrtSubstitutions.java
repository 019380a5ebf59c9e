package io.rowlock.node.bucket;

import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.checksums.SdkChecksum;
import software.amazon.awssdk.checksums.internal.ChecksumProvider;
import software.amazon.awssdk.checksums.spi.ChecksumAlgorithm;
import software.amazon.awssdk.http.auth.aws.crt.internal.signer.DefaultAwsCrtV4aHttpSigner;
import software.amazon.awssdk.http.auth.aws.internal.signer.util.OptionalDependencyLoaderUtil;

/**
 * Replaces the SDK's methods that refer to AWS's optional Common Runtime (CRT), in a native executable. The node does not have that
 * library, and a native build fails at a missing class. Each replacement does what the original does without the library.
 */
@SuppressWarnings("DoNotCallSuggester") // The SDK is the only caller.
final class CrtSubstitutions {

    private static final String MISSING = "Rowlock does not include AWS's Common Runtime";

    private CrtSubstitutions() {}

    @TargetClass(ChecksumProvider.class)
    static final class Checksums {

        private Checksums() {}

        @Substitute
        static @Nullable SdkChecksum createCrtCrc32C() {
            return null;
        }

        @Substitute
        static SdkChecksum crc64NvmeCrtImplementation() {
            throw new IllegalStateException(MISSING + ", which computes CRC64NVME");
        }

        @Substitute
        static SdkChecksum crtXxHash(ChecksumAlgorithm algorithm) {
            throw new IllegalStateException(MISSING + ", which computes " + algorithm.algorithmId());
        }
    }

    @TargetClass(OptionalDependencyLoaderUtil.class)
    static final class Signers {

        private Signers() {}

        @Substitute
        static DefaultAwsCrtV4aHttpSigner getDefaultAwsCrtV4aHttpSigner() {
            throw new IllegalStateException(MISSING + ", which signs requests for several regions");
        }
    }
}
