/** The object store in a bucket of S3, on the AWS SDK. Internal. */
@NullMarked
package io.quorate.backup.s3;

import org.jspecify.annotations.NullMarked;
