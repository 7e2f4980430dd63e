"""An SMTP server for MailTests, on aiosmtpd. Usage: mail-server.py plain|starttls|implicit PEM-FILE

It prints its port, then a line for each login and each message. It accepts the password "right-password" by AUTH PLAIN
only, also without TLS. The recipient NNN@example.com gets the reply code NNN. It ends with its standard input.
"""
import asyncio
import ssl
import sys

from aiosmtpd.smtp import SMTP, AuthResult

mode, pem = sys.argv[1:]
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(pem)


class Handler:
    async def handle_RCPT(self, server, session, envelope, address, options):
        if address[:3].isdigit():
            return f"{address[:3]} the words of the server"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        print("message", envelope.rcpt_tos[0], protection(server), flush=True)
        return "250 queued"


def protection(server):
    return "tls" if server.transport.get_extra_info("ssl_object") else "clear"


def authenticate(server, session, envelope, mechanism, login):
    print("login", mechanism, protection(server), flush=True)
    if login.password == b"right-password":
        return AuthResult(success=True)
    if login.password == b"basic-password":
        return AuthResult(success=False, handled=False, message="550 5.7.30 the words of the server")
    code = 454 if login.password == b"later-password" else 535
    reply = f"{code} {login.password.decode()}: the words of the server"
    return AuthResult(success=False, handled=False, message=reply)


async def main():
    loop = asyncio.get_running_loop()
    server = await loop.create_server(
        lambda: SMTP(Handler(), hostname="mail", tls_context=tls if mode == "starttls" else None,
                     authenticator=authenticate, auth_require_tls=False, auth_exclude_mechanism=["LOGIN"]),
        "127.0.0.1", 0, ssl=tls if mode == "implicit" else None)
    print(server.sockets[0].getsockname()[1], flush=True)
    await loop.run_in_executor(None, sys.stdin.read)


asyncio.run(main())
