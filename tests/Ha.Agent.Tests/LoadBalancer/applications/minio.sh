# shellcheck shell=bash disable=SC2154
serve() {
    MINIO_ROOT_USER=anna MINIO_ROOT_PASSWORD=$password MINIO_UPDATE=off MINIO_BROWSER=off \
        "$programs/minio" server --address 127.0.0.1:8001 /run/objects
}

use() {
    await web "$site/minio/health/cluster"
    python3 - >url <<END
import boto3, botocore.config
s3 = boto3.client("s3", "us-east-1", endpoint_url="$site", verify="$SSL_CERT_FILE", aws_access_key_id="anna",
    aws_secret_access_key="$password", config=botocore.config.Config(signature_version="s3v4"))
stored = {"Bucket": "files", "Key": "a b/ü+%2F.bin"}
s3.create_bucket(Bucket="files")
s3.upload_file("payload", **stored)
assert s3.head_object(**stored)["ETag"].endswith('-2"'), "the upload did not have two parts"
print(s3.generate_presigned_url("get_object", stored))
END
    web "$(cat url)" | cmp - payload
}
