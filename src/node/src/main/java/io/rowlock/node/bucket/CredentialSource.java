package io.rowlock.node.bucket;

import static software.amazon.awssdk.core.SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_ROLE_ARN;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE;

import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;

/** The places in which AWS's standard chain looks for credentials, in its order. */
enum CredentialSource {
    SYSTEM_PROPERTIES,
    ENVIRONMENT,
    WEB_IDENTITY,
    PROFILE,
    CONTAINER,
    INSTANCE;

    AwsCredentialsProvider open() {
        return switch (this) {
            case SYSTEM_PROPERTIES -> SystemPropertyCredentialsProvider.create();
            case ENVIRONMENT -> EnvironmentVariableCredentialsProvider.create();
            case WEB_IDENTITY -> WebIdentityTokenFileCredentialsProvider.create();
            case PROFILE -> ProfileCredentialsProvider.create();
            case CONTAINER -> ContainerCredentialsProvider.builder().build();
            case INSTANCE -> InstanceProfileCredentialsProvider.create();
        };
    }

    /** Whether an operator has set up this source, so that its failure needs an explanation. Nothing shows that for an instance's role. */
    boolean isConfigured() {
        return switch (this) {
            case SYSTEM_PROPERTIES -> keys().anyMatch(key -> System.getProperty(key.property()) != null);
            case ENVIRONMENT -> keys().anyMatch(key -> System.getenv(key.environmentVariable()) != null);
            case WEB_IDENTITY -> isSet(AWS_WEB_IDENTITY_TOKEN_FILE) || isSet(AWS_ROLE_ARN);
            case PROFILE ->
                ProfileFileSystemSetting.AWS_PROFILE.getNonDefaultStringValue().isPresent() || defaultProfileHasLogin();
            case CONTAINER ->
                isSet(AWS_CONTAINER_CREDENTIALS_FULL_URI) || isSet(AWS_CONTAINER_CREDENTIALS_RELATIVE_URI);
            case INSTANCE -> false;
        };
    }

    String label() {
        return switch (this) {
            case SYSTEM_PROPERTIES -> "the system properties";
            case ENVIRONMENT -> "the environment variables";
            case WEB_IDENTITY ->
                "the web identity"
                        + AWS_ROLE_ARN
                                .getStringValue()
                                .map(role -> " for " + role)
                                .orElse("");
            case PROFILE -> "the profile " + ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow();
            case CONTAINER -> "the container's role";
            case INSTANCE -> "the EC2 instance's role";
        };
    }

    String remedy(RuntimeException failure) {
        AwsServiceException response = S3Failures.responseIn(failure);
        if (response != null) {
            return stsRemedy(response);
        }
        return switch (this) {
            case SYSTEM_PROPERTIES -> "Set both aws.accessKeyId and aws.secretAccessKey";
            case ENVIRONMENT -> "Set both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
            case WEB_IDENTITY -> webIdentityRemedy(failure);
            case PROFILE -> "Correct AWS_PROFILE or the profile, and restart the node. Single sign-on is not supported";
            case CONTAINER ->
                "Check the task's role or the Pod Identity association, that its agent runs, and the variables AWS_CONTAINER_*";
            case INSTANCE ->
                "Check the instance's role, and that the hop limit of its metadata service is 2 for a container";
        };
    }

    private static String stsRemedy(AwsServiceException response) {
        if (response.statusCode() >= 500 || response.isThrottlingException()) {
            return "Check the state of STS";
        }
        return switch (S3Failures.codeOf(response)) {
            case "ExpiredToken", "ExpiredTokenException" -> "Check that the token is renewed";
            case "InvalidIdentityToken", "IDPCommunicationError", "IDPRejectedClaim" ->
                "Check the OIDC provider in IAM, and the token's audience";
            case "RegionDisabledException" -> "Activate STS in this region, or correct AWS_REGION";
            case "InvalidClientTokenId", "SignatureDoesNotMatch" -> "Correct the keys that assume the role";
            default -> "Check that the role exists, and that its trust policy allows this identity";
        };
    }

    private static String webIdentityRemedy(RuntimeException failure) {
        if (!isSet(AWS_WEB_IDENTITY_TOKEN_FILE) || !isSet(AWS_ROLE_ARN)) {
            return "Set both AWS_WEB_IDENTITY_TOKEN_FILE and AWS_ROLE_ARN";
        }
        String token = AWS_WEB_IDENTITY_TOKEN_FILE.getStringValueOrThrow();
        // The SDK wraps the failure of a request, but not that of reading the file.
        return failure instanceof SdkException
                ? "Check that the node reaches STS, and check AWS_REGION and AWS_ENDPOINT_URL_STS"
                : "Let the node's user read the token file " + token + ", or correct AWS_WEB_IDENTITY_TOKEN_FILE";
    }

    /** A profile may have nothing but a region. */
    private static boolean defaultProfileHasLogin() {
        return ProfileFile.defaultProfileFile().profile("default").stream()
                .flatMap(profile -> profile.properties().keySet().stream())
                .anyMatch(name -> name.matches("(aws|role|credential|sso|login|web_identity)_.*"));
    }

    private static Stream<SdkSystemSetting> keys() {
        return Stream.of(SdkSystemSetting.AWS_ACCESS_KEY_ID, SdkSystemSetting.AWS_SECRET_ACCESS_KEY);
    }

    private static boolean isSet(SdkSystemSetting setting) {
        return setting.getStringValue().isPresent();
    }
}
