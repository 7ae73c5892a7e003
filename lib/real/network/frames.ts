/**
 * Framing: delimits messages in a byte stream. Used on the TCP connections between processes; does no I/O.
 *
 * A frame is a length (4 bytes, most significant first), a checksum of the body (CRC-32, 4 bytes) and the body. A
 * length above the limit is refused as soon as it is read, before a byte of the body is buffered: a peer that sends
 * rubbish, or that claims two gigabytes, costs nothing.
 */
import { crc32 } from "node:zlib";

/** The default size limit of a frame's body: 16 MiB. */
export const frameBytesMax: number = 16 * 1024 * 1024;

const headerBytes = 8;

/** A frame is malformed or too long. The rest of the stream cannot be decoded, so close the connection. */
export class FrameError extends Error {
  override readonly name = "FrameError";
}

/**
 * Prefixes `body` with a frame header.
 * @throws FrameError where the body is longer than `maxBytes`
 */
export function encodeFrame(body: Uint8Array, maxBytes: number = frameBytesMax): Uint8Array {
  if (body.length > maxBytes) throw frameTooLongError(body.length, maxBytes);
  const frame = Buffer.allocUnsafe(headerBytes + body.length);
  frame.writeUInt32BE(body.length, 0);
  frame.writeUInt32BE(crc32(body), 4);
  frame.set(body, headerBytes);
  return frame;
}

/** Splits a byte stream into frames, wherever its chunks end. */
export class FrameDecoder {
  private chunks: Buffer[] = [];
  private bufferedBytes = 0;
  /** How many bytes are needed to continue decoding: a header, or a header and its body. */
  private neededBytes = headerBytes;

  /** @param bytesMax how long a body may be */
  constructor(private readonly bytesMax: number = frameBytesMax) {}

  /** How many bytes of an incomplete frame are buffered. Never more than a header, a body and one chunk. */
  get heldBytes(): number {
    return this.bufferedBytes;
  }

  /**
   * Calls `onBody` for each complete frame, in order, up to the first invalid one.
   * @throws FrameError on an invalid frame; the decoder is unusable afterwards
   */
  push(chunk: Uint8Array, onBody: (body: Uint8Array) => void): void {
    this.chunks.push(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength));
    this.bufferedBytes += chunk.length;
    if (this.bufferedBytes < this.neededBytes) return;
    const buffer = this.chunks.length === 1 ? this.chunks[0]! : Buffer.concat(this.chunks, this.bufferedBytes);
    this.splitFrames(buffer, onBody);
  }

  private splitFrames(buffer: Buffer, onBody: (body: Uint8Array) => void): void {
    let offset = 0;
    this.neededBytes = headerBytes;
    while (buffer.length - offset >= headerBytes) {
      const length = buffer.readUInt32BE(offset);
      if (length > this.bytesMax) throw frameTooLongError(length, this.bytesMax);
      if (buffer.length - offset < headerBytes + length) {
        this.neededBytes = headerBytes + length;
        break;
      }
      const body = buffer.subarray(offset + headerBytes, offset + headerBytes + length);
      if (crc32(body) !== buffer.readUInt32BE(offset + 4)) {
        throw new FrameError(`a frame of ${length} bytes does not match its checksum: it is damaged or not a frame`);
      }
      onBody(body);
      offset += headerBytes + length;
    }
    const rest = buffer.subarray(offset);
    this.chunks = rest.length === 0 ? [] : [rest];
    this.bufferedBytes = rest.length;
  }
}

function frameTooLongError(length: number, maxBytes: number): FrameError {
  return new FrameError(`a frame of ${length} bytes; the limit is ${maxBytes}`);
}
